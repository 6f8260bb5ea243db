package com.example.webpages

import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.boot.runApplication

@SpringBootApplication
class WebPagesApplication

fun main(arguments: Array<String>) {
    runApplication<WebPagesApplication>(*arguments)
}
