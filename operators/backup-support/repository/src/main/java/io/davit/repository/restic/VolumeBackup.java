package io.davit.repository.restic;

import java.time.Instant;

/** A stored volume, with the ID and the start time of its run. */
public record VolumeBackup(StoredVolume volume, String run, Instant started) {}
