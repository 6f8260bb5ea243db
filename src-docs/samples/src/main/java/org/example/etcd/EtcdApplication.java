package org.example.etcd;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class EtcdApplication {

    static void main(String[] arguments) {
        SpringApplication.run(EtcdApplication.class, arguments);
    }
}
