package io.davit.backup.application;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Import;

/** Runs the backup operator in a standalone application, which installs the chart's CRDs and permissions from this jar. */
@AutoConfiguration("davit-backup-operator")
@ConditionalOnClass(name = "io.davit.standalone.StandaloneAutoConfiguration")
@ConditionalOnBooleanProperty("davit.standalone.enabled")
@Import(BackupConfiguration.class)
final class BackupAutoConfiguration {}
