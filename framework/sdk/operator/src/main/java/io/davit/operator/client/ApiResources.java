package io.davit.operator.client;

import java.util.List;
import java.util.Map;

/**
 * The result of API discovery.
 *
 * @param resources each resource in its preferred version
 * @param failed the reason by group version, for those whose discovery failed, so that resources may be missing
 */
public record ApiResources(List<ApiResource> resources, Map<String, String> failed) {}
