package io.davit.test.controllers.redis;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class RedisApplication {}
