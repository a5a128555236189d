<?php
// Writes numbered rows by PDO; see ../test_drivers.
[, $name, $words] = $argv;
$session = null;
for ($number = 1;; ++$number) {
    try {
        $session ??= new PDO("pgsql:$words");
        $session->prepare('insert into written values (?, ?) returning ballast(client)')->execute([$name, $number]);
        echo "ok $number\n";
    } catch (PDOException $error) {
        echo 'no ', $error->errorInfo[0] ?? $error->getCode(), "\n";
        $session = null;
    }
    usleep(100000);
}
