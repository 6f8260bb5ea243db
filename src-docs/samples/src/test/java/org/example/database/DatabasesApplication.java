package org.example.database;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class DatabasesApplication {}
