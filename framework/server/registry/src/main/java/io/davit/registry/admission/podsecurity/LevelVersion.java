package io.davit.registry.admission.podsecurity;

/** A level and a policy version, printed as {@code baseline:v1.25}. */
public record LevelVersion(Level level, Version version) {

    static final LevelVersion PRIVILEGED = new LevelVersion(Level.PRIVILEGED, Version.LATEST);

    boolean isPrivileged() {
        return level == Level.PRIVILEGED;
    }

    @Override
    public String toString() {
        return level + ":" + version;
    }
}
