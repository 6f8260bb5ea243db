package io.davit.console.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.apiserver.jwt.TrustedIssuer;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.model.proxy.EnvironmentProxy;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Set;
import java.util.function.Function;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.converter.FormHttpMessageConverter;
import org.springframework.security.oauth2.client.endpoint.AbstractOAuth2AuthorizationGrantRequest;
import org.springframework.security.oauth2.client.endpoint.AbstractRestClientOAuth2AccessTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.OAuth2AuthorizationCodeGrantRequest;
import org.springframework.security.oauth2.client.endpoint.OAuth2RefreshTokenGrantRequest;
import org.springframework.security.oauth2.client.endpoint.RestClientAuthorizationCodeTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.RestClientRefreshTokenTokenResponseClient;
import org.springframework.security.oauth2.client.http.OAuth2ErrorResponseErrorHandler;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.core.ClientAuthenticationMethod;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2AuthorizationException;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.OAuth2RefreshToken;
import org.springframework.security.oauth2.core.endpoint.OAuth2AccessTokenResponse;
import org.springframework.security.oauth2.core.http.converter.OAuth2AccessTokenResponseHttpMessageConverter;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/** Calls a provider's token, UserInfo and revocation endpoints, trusting the issuer's CA. Failures are thrown as {@link ApiException}. */
final class TokenClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Set<String> TRANSIENT_ERROR_CODES =
            Set.of("server_error", "temporarily_unavailable", "invalid_token_response");

    private final TrustedIssuer issuer;

    TokenClient(TrustedIssuer issuer) {
        this.issuer = issuer;
    }

    OAuth2AccessTokenResponse exchangeCode(OAuth2AuthorizationCodeGrantRequest request) {
        return requestTokens(new RestClientAuthorizationCodeTokenResponseClient(), request);
    }

    OAuth2AccessTokenResponse refresh(ClientRegistration client, String token) {
        // Spring Security requires the previous access token, but does not send it.
        OAuth2AccessToken unused = new OAuth2AccessToken(OAuth2AccessToken.TokenType.BEARER, "unused", null, null);
        OAuth2RefreshTokenGrantRequest request =
                new OAuth2RefreshTokenGrantRequest(client, unused, new OAuth2RefreshToken(token, null));
        return requestTokens(new RestClientRefreshTokenTokenResponseClient(), request);
    }

    /** Returns whether the UserInfo endpoint accepts an access token. Only a client error rejects it (RFC 6750). */
    boolean servesUserInfo(String endpoint, String accessToken) {
        HttpStatusCode status = withRestClient(rest -> rest.get()
                .uri(URI.create(endpoint))
                .headers(headers -> headers.setBearerAuth(accessToken))
                .exchangeForRequiredValue((request, response) -> response.getStatusCode()));
        if (!status.is2xxSuccessful()
                && (!status.is4xxClientError() || status.isSameCodeAs(HttpStatus.TOO_MANY_REQUESTS))) {
            throw new ApiException(Reason.SERVICE_UNAVAILABLE, endpoint + " responded with status " + status.value());
        }
        return status.is2xxSuccessful();
    }

    /** Revokes a token (RFC 7009), for which Spring Security has no client. */
    void revoke(String endpoint, ClientRegistration client, String token) {
        ClientAuthenticationMethod method = client.getClientAuthenticationMethod();
        MultiValueMap<String, String> form = new LinkedMultiValueMap<>();
        form.add("token", token);
        form.add("token_type_hint", "refresh_token");
        withRestClient(rest -> rest.post()
                .uri(URI.create(endpoint))
                .headers(headers -> {
                    if (method.equals(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)) {
                        headers.setBasicAuth(
                                URLEncoder.encode(client.getClientId(), UTF_8),
                                URLEncoder.encode(client.getClientSecret(), UTF_8));
                    } else {
                        form.add("client_id", client.getClientId());
                    }
                    if (method.equals(ClientAuthenticationMethod.CLIENT_SECRET_POST)) {
                        form.add("client_secret", client.getClientSecret());
                    }
                })
                .contentType(MediaType.APPLICATION_FORM_URLENCODED)
                .body(form)
                .retrieve()
                .onStatus(HttpStatusCode::is3xxRedirection, (request, response) -> {
                    throw new RestClientException("the revocation endpoint responded with a redirect");
                })
                .toBodilessEntity());
    }

    static String formatError(OAuth2Error error) {
        String description = error.getDescription();
        return error.getErrorCode() + (description == null || description.isEmpty() ? "" : " (" + description + ")");
    }

    private <T extends AbstractOAuth2AuthorizationGrantRequest> OAuth2AccessTokenResponse requestTokens(
            AbstractRestClientOAuth2AccessTokenResponseClient<T> client, T request) {
        return withRestClient(rest -> {
            client.setRestClient(rest);
            return client.getTokenResponse(request);
        });
    }

    /** Uses a new connection, because calls are rare and the CA can change between them. */
    private <T> T withRestClient(Function<RestClient, T> request) {
        try (HttpClient http = EnvironmentProxy.SYSTEM
                .configure(HttpClient.newBuilder())
                .sslContext(issuer.sslContext())
                .connectTimeout(TIMEOUT)
                .build()) {
            JdkClientHttpRequestFactory requests = new JdkClientHttpRequestFactory(http);
            requests.setReadTimeout(TIMEOUT);
            return request.apply(RestClient.builder()
                    .requestFactory(requests)
                    .configureMessageConverters(converters -> converters
                            .disableDefaults()
                            .addCustomConverter(new FormHttpMessageConverter())
                            .addCustomConverter(new OAuth2AccessTokenResponseHttpMessageConverter()))
                    .defaultStatusHandler(
                            HttpStatusCode::isError,
                            (sent, response) -> new OAuth2ErrorResponseErrorHandler()
                                    .handleError(sent.getURI(), sent.getMethod(), response))
                    .build());
        } catch (OAuth2AuthorizationException | RestClientException e) {
            throw toApiException(e);
        }
    }

    private ApiException toApiException(RuntimeException failure) {
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
        if (cause instanceof HttpClientErrorException.Unauthorized) {
            return new ApiException(Reason.UNAUTHORIZED, issuer.url() + " rejected the console's client ID or secret");
        }
        // RFC 6749 specifies status 400, but some providers use 403.
        if (cause instanceof HttpClientErrorException.Forbidden forbidden
                && forbidden.getResponseBodyAsString().contains("invalid_grant")) {
            return new ApiException(Reason.UNAUTHORIZED, issuer.url() + " rejected the token request: invalid_grant");
        }
        if (cause instanceof OAuth2AuthorizationException rejected
                && !TRANSIENT_ERROR_CODES.contains(rejected.getError().getErrorCode())) {
            return new ApiException(
                    Reason.UNAUTHORIZED,
                    issuer.url() + " rejected the token request: " + formatError(rejected.getError()));
        }
        return new ApiException(
                Reason.SERVICE_UNAVAILABLE,
                "the token request to " + issuer.url() + " failed: "
                        + (cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage()));
    }
}
