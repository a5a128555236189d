---
# Every node runs a Prometheus that watches all of them, with a page at
# http://NODE:9090/user/ and alerts. exporters: you have a Prometheus of your
# own. off: no monitoring and no alerts.
pgmahout_monitoring: prometheus
# Where alerts are sent. Put a webhook URL that contains a key into the vault.
# pgmahout_alert_receivers: ops@example.com, https://hooks.example.com/KEY
# pgmahout_mail_server: smtp.example.com:587
