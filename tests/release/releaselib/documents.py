"""The fields of the JSON documents that commands print, read from docs/schemas."""
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from .facts import Fact, Facts

Schema = dict[str, Any]


class _Reader:
    """Follows the references between the schemas of a folder."""

    def __init__(self, folder: Path) -> None:
        self.schemas: dict[str, Schema] = {file.name: json.loads(file.read_text(encoding="utf-8"))
                                           for file in sorted(folder.glob("*.json"))}

    def _followed(self, schema: Schema, home: str) -> tuple[Schema, str]:
        while "$ref" in schema:
            file, _, place = schema["$ref"].partition("#")
            home = file or home
            schema = self.schemas[home]
            for step in filter(None, place.split("/")):
                schema = schema[step]
        return schema, home

    def _meaning(self, schema: Schema, home: str) -> tuple[set[str], list[Any] | None]:
        """The types of a value, and its allowed values if the schema lists them."""
        schema, home = self._followed(schema, home)
        found = [self._meaning(each, home) for each in schema.get("anyOf", ())]
        types = schema.get("type", [])
        values = [schema["const"]] if "const" in schema else schema.get("enum")
        names = {type(None): "null", bool: "boolean", int: "integer", str: "string"}
        return (set([types] if isinstance(types, str) else types).union(*(each[0] for each in found))
                | {names[type(value)] for value in values or ()}, values)

    def fields(self, schema: Schema, home: str, place: str) -> Iterator[tuple[str, Fact]]:
        """Each field below that place, but for what is a whole document of its own."""
        if schema.get("$ref") in self.schemas:
            return
        schema, home = self._followed(schema, home)
        for each in schema.get("anyOf", ()):
            yield from self.fields(each, home, place)
        for name, inner in schema.get("properties", {}).items():
            here = f"{place}.{name}" if place else name
            types, values = self._meaning(inner, home)
            fact: Fact = {"types": sorted(types)}
            if values:
                fact["choices"] = [value for value in values if value is not None]
            if name in schema.get("required", ()):
                fact["always"] = True
            yield here, fact
            yield from self.fields(inner, home, here)
        if "items" in schema:
            yield from self.fields(schema["items"], home, f"{place}[]")
        if isinstance(schema.get("additionalProperties"), dict):
            yield from self.fields(schema["additionalProperties"], home, f"{place}{{}}")


def documents(folder: Path) -> Facts:
    """Each field of each document, where it stands and what it holds."""
    reader = _Reader(folder)
    return {f"{file.removesuffix('.json')} {place}": fact for file, schema in reader.schemas.items()
            for place, fact in reader.fields(schema, file, "")}
