package com.example.versions;

import com.example.cronjob.CronJob;
import com.example.versions.CronJobV2.Schedule;
import io.davit.operator.FieldConversion;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration
class CronJobVersions {

    @Bean
    FieldConversion<CronJob, CronJobV2> cronJobConversion() {
        return FieldConversion.between(CronJob.class, CronJobV2.class)
                .rename("spec.startingDeadlineSeconds", "spec.maxDelaySeconds")
                .convert("spec.schedule", Schedule::parse, Schedule::toString);
    }
}
