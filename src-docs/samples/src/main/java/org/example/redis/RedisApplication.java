package org.example.redis;

import java.util.Optional;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
class RedisApplication {

    static void main(String[] arguments) {
        SpringApplication.run(RedisApplication.class, arguments);
    }

    @Bean
    Redis redis() {
        return new Redis(pod -> Optional.ofNullable(pod.getStatus().getPodIP()).map(ip -> ip + ":6379"));
    }
}
