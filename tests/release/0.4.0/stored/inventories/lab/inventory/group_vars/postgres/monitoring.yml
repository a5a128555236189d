---
# Every node runs a Prometheus that watches all of them; its page is http://VIP:9090/user/.
pgmahout_monitoring: prometheus
# Receivers of alerts, and the server that takes their mail:
# pgmahout_alert_receivers: ops@example.com
# pgmahout_mail_server: smtp.example.com:587
