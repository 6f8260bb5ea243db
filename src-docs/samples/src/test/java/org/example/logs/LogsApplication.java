package org.example.logs;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class LogsApplication {}
