package io.davit.apiserver.jwt;

import io.davit.model.configuration.Section;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.pki.Pem;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A JWT issuer and its accepted audiences.
 *
 * @param audiences a token must match at least one of these
 */
record Issuer(String url, Set<String> audiences, IssuerKeys keys) {

    private static final String MATCH_ANY_POLICY = "MatchAny";
    private static final String WELL_KNOWN_PATH = "/.well-known/openid-configuration";

    static Issuer read(Section section) {
        String url = section.text("url");
        String discovery = section.text("discoveryURL");
        String caData = section.text("certificateAuthority");
        List<String> audiences = section.texts("audiences");
        String policy = section.text("audienceMatchPolicy");
        String egress = section.text("egressSelectorType");
        section.end();
        FieldErrors errors = section.errors();
        if (url.isEmpty()) {
            errors.required(section.at("url"), "URL is required");
        } else {
            checkUrl(url, section.at("url"), errors);
        }
        if (!discovery.isEmpty()) {
            checkUrl(discovery, section.at("discoveryURL"), errors);
            if (stripTrailingSlash(discovery).equals(stripTrailingSlash(url))) {
                errors.invalid(section.at("discoveryURL"), discovery, "discoveryURL must be different from URL");
            }
        }
        if (!egress.isEmpty() && !egress.equals("controlplane")) {
            errors.notSupported(section.at("egressSelectorType"), egress, List.of("controlplane"));
        }
        checkAudiences(audiences, policy, section);
        List<X509Certificate> trusted = parseCaCertificates(caData, section);
        if (!errors.isEmpty()) {
            return new Issuer(url, Set.of(), new IssuerKeys(url, URI.create("https:///"), List.of()));
        }
        URI document = URI.create(discovery.isEmpty() ? stripTrailingSlash(url) + WELL_KNOWN_PATH : discovery);
        return new Issuer(url, Set.copyOf(audiences), new IssuerKeys(url, document, trusted));
    }

    private static void checkUrl(String url, FieldPath path, FieldErrors errors) {
        try {
            URI uri = new URI(url);
            if (!"https".equals(uri.getScheme())) {
                errors.invalid(path, url, "URL scheme must be https");
            } else if (uri.getHost() == null) {
                errors.invalid(path, url, "URL must name a host");
            }
            if (uri.getRawUserInfo() != null) {
                errors.invalid(path, "URL must not contain a username or password");
            }
            if (uri.getRawQuery() != null) {
                errors.invalid(path, url, "URL must not contain a query");
            }
            if (uri.getRawFragment() != null) {
                errors.invalid(path, url, "URL must not contain a fragment");
            }
        } catch (URISyntaxException e) {
            errors.invalid(path, url, "invalid URL: " + e.getReason());
        }
    }

    private static void checkAudiences(List<String> audiences, String policy, Section section) {
        FieldPath path = section.at("audiences");
        if (audiences.isEmpty()) {
            section.errors().required(path, "at least one " + path + " is required");
        }
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < audiences.size(); i++) {
            if (audiences.get(i).isEmpty()) {
                section.errors().required(path.index(i), "audience can't be empty");
            } else if (!seen.add(audiences.get(i))) {
                section.errors().duplicate(path.index(i), audiences.get(i));
            }
        }
        boolean one = audiences.size() <= 1 && policy.isEmpty();
        if (!one && !policy.equals(MATCH_ANY_POLICY)) {
            section.errors()
                    .invalid(
                            section.at("audienceMatchPolicy"),
                            policy,
                            audiences.size() > 1
                                    ? "audienceMatchPolicy must be MatchAny for multiple audiences"
                                    : "audienceMatchPolicy must be empty or MatchAny for single audience");
        }
    }

    private static List<X509Certificate> parseCaCertificates(String pem, Section section) {
        if (pem.isEmpty()) {
            return List.of();
        }
        try {
            return Pem.certificates(pem.getBytes(StandardCharsets.US_ASCII));
        } catch (GeneralSecurityException e) {
            section.errors()
                    .invalid(section.at("certificateAuthority"), "must contain PEM certificates, not a file name");
            return List.of();
        }
    }

    private static String stripTrailingSlash(String url) {
        return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
    }
}
