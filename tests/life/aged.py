"""The cluster that grows old."""

import shutil

from failoverlib.initial import InitialCluster


class AgedCluster(InitialCluster):
    """Its owner edits its inventory over the years."""

    def is_described_by(self, released):
        shutil.rmtree(self.inventory)
        self.init(released, "--vip", self.vip)

    def append(self, file, text):
        with (self.inventory / file).open("a", encoding="utf-8") as opened:
            opened.write(text)

    def replace(self, file, old, new):
        text = (self.inventory / file).read_text(encoding="utf-8")
        assert old in text
        (self.inventory / file).write_text(text.replace(old, new), encoding="utf-8")
