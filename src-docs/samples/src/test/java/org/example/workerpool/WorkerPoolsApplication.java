package org.example.workerpool;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class WorkerPoolsApplication {}
