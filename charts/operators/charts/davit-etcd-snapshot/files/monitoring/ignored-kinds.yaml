# A run may take hours, and one that has failed is kept as a record. The alerts in files/alerts cover both.
[EtcdSnapshot]
