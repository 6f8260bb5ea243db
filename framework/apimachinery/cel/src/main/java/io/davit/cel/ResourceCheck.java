package io.davit.cel;

/** The value of {@code authorizer.requestResource}: an authorization check for the request's resource. */
public record ResourceCheck(
        Authorizer authorizer, String group, String resource, String subresource, String namespace, String name) {}
