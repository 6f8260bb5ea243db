package io.davit.hpa.decision;

/** An HPA condition without its transition time. */
public record Condition(String type, boolean status, String reason, String message) {

    static Condition scalingActive(boolean status, String reason, String message) {
        return new Condition("ScalingActive", status, reason, message);
    }

    public static Condition ableToScale(boolean status, String reason, String message) {
        return new Condition("AbleToScale", status, reason, message);
    }

    /** Returns the {@code ScaledToZero} condition. */
    public static Condition scaledToZero(boolean status) {
        return status
                ? new Condition("ScaledToZero", true, "ScaledToZero", "the HPA controller scaled the workload to zero")
                : new Condition(
                        "ScaledToZero",
                        false,
                        "NotScaledToZero",
                        "the HPA controller did not scale the workload to zero");
    }
}
