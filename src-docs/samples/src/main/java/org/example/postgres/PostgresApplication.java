package org.example.postgres;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class PostgresApplication {

    static void main(String[] arguments) {
        SpringApplication.run(PostgresApplication.class, arguments);
    }
}
