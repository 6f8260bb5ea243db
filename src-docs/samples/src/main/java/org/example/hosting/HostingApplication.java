package org.example.hosting;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class HostingApplication {

    static void main(String[] arguments) {
        SpringApplication.run(HostingApplication.class, arguments);
    }
}
