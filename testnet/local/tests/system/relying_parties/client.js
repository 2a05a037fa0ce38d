// An application built on openid-client. It does one step, and prints what it has got as JSON.
// The member's browser is played here too, with their token for the club's pages.

/// <reference lib="deno.ns" />

// Both are installed where this runs, and not where it is checked.
const [client, jose] = await Promise.all(["openid-client", "jose"].map((name) => import(name)));
const { step, issuer, id, secret, member, token } = JSON.parse(Deno.args[0]);
const redirect_uri = "https://wiki.example/login";

const execute = [client.allowInsecureRequests, client.enableNonRepudiationChecks];
const authentication = client.ClientSecretBasic(secret);
const config = await client.discovery(new URL(issuer), id, {}, authentication, { execute });

/**
 * Returns where the club's pages send the member's browser.
 * @param {string | URL} url
 * @param {RequestInit} [how]
 */
async function visit(url, how = {}) {
  const headers = { authorization: `Bearer ${member}` };
  const answer = await fetch(url, { headers, redirect: "manual", ...how });
  const next = answer.headers.get("location") ?? answer.headers.get("refresh")?.split("url=")[1];
  if (!next) throw new Error(await answer.text());
  return new URL(next, url);
}

async function signIn() {
  const [pkceCodeVerifier, expectedState, expectedNonce] = [0, 1, 2].map(client.randomState);
  let url = await visit(client.buildAuthorizationUrl(config, {
    redirect_uri,
    scope: "openid profile email groups",
    code_challenge: await client.calculatePKCECodeChallenge(pkceCodeVerifier),
    code_challenge_method: "S256",
    state: expectedState,
    nonce: expectedNonce,
  }));
  const wasAsked = !url.href.startsWith(redirect_uri);
  const body = new URLSearchParams({ answer: "yes" });
  if (wasAsked) url = await visit(url, { method: "POST", body });
  const checks = { pkceCodeVerifier, expectedState, expectedNonce };
  return { wasAsked, tokens: await client.authorizationCodeGrant(config, url, checks) };
}

/** @param {{access_token: string, claims: () => {sub: string}}} tokens */
async function described(tokens) {
  const userinfo = await client.fetchUserInfo(config, tokens.access_token, tokens.claims().sub);
  return { ...tokens, userinfo };
}

/** @type {Record<string, () => Promise<unknown>>} */
const steps = {
  async signIn() {
    const { wasAsked, tokens } = await signIn();
    return { wasAsked, ...await described(tokens) };
  },
  refresh: () =>
    client.refreshTokenGrant(config, token).then(described)
      .catch((/** @type {{error?: string}} */ fault) => ({ error: fault.error ?? String(fault) })),
  async logOut() {
    const wishes = { id_token_hint: token, post_logout_redirect_uri: `${redirect_uri}?bye` };
    const answer = await fetch(client.buildEndSessionUrl(config, wishes), { redirect: "manual" });
    return answer.headers.get("location");
  },
  async checkLogout() {
    const keys = jose.createRemoteJWKSet(new URL(config.serverMetadata().jwks_uri));
    const checks = { issuer, audience: id, typ: "logout+jwt", algorithms: ["RS256"] };
    const { payload } = await jose.jwtVerify(token, keys, checks);
    return payload;
  },
};

console.log(JSON.stringify(await steps[step]()));
