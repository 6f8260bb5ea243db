apiVersion: v2
name: ledger
description: A stateful application for the disaster recovery test
version: 1.0.0
