<?php
// Writes numbered rows by PDO; see driverlib/clients.py.
[, $name, $words] = $argv;
$inTransactions = (bool) getenv('IN_TRANSACTIONS');
$session = null;
for ($number = 1;; ++$number) {
    try {
        $session ??= new PDO("pgsql:$words", options: [PDO::PGSQL_ATTR_DISABLE_PREPARES => $inTransactions]);
        if (getenv('LISTENS')) {
            $session->exec('listen news');
            echo "ok 0\n";
            $session->pgsqlGetNotify(PDO::FETCH_ASSOC, 600000);
        }
        $inTransactions && $session->beginTransaction();
        $session->prepare('insert into written values (?, ?) returning ballast(client)')->execute([$name, $number]);
        $inTransactions && $session->query('select pg_sleep(0.05)') && $session->commit();
        echo "ok $number\n";
    } catch (PDOException $error) {
        echo 'no ', $error->errorInfo[0] ?? $error->getCode(), "\n";
        $session = null;
    }
    usleep(100000);
}
