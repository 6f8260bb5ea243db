# A run or a restore may take hours, and one that has failed is kept as a record.
[BackupRun, Restore]
