# Writes numbered rows by Ruby's pg; see driverlib/clients.py.
require 'pg'

name, words = ARGV
$stdout.sync = true
session = nil
(1..).each do |number|
  begin
    session ||= PG.connect(words)
    if ENV['LISTENS']
      session.exec('listen news')
      puts 'ok 0'
      session.wait_for_notify
    end
    session.exec('begin') if ENV['IN_TRANSACTIONS']
    session.exec_params('insert into written values ($1, $2) returning ballast(client)', [name, number])
    ['select pg_sleep(0.05)', 'commit'].each { |statement| session.exec(statement) } if ENV['IN_TRANSACTIONS']
    puts "ok #{number}"
  rescue PG::Error => error
    puts "no #{error.respond_to?(:sql_state) && error.sql_state || error.class}"
    session&.close rescue nil
    session = nil
  end
  sleep 0.1
end
