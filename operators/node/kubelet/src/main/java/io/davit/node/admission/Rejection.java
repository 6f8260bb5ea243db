package io.davit.node.admission;

/** Why a node does not accept a pod, such as {@code OutOfcpu}. */
public record Rejection(String reason, String message) {}
