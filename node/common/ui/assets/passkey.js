// Talks to the device's authenticator. The ledger checks what it answers: see `sign_in.proto`.

/** ES256 and RS256. */
const ALGORITHMS = [-7, -257];

/** Whether this browser has passkeys, and the page has a name for them to belong to. */
export function canWork() {
  return "PublicKeyCredential" in globalThis && !/^[\d.]+$|:/.test(location.hostname);
}

/**
 * Has a passkey made, and returns its id and its public key.
 * @param {{site: string, id: string, name: string, known: Uint8Array<ArrayBuffer>[]}} member
 */
export async function create({ site, id, name, known }) {
  const made = await navigator.credentials.create({
    publicKey: {
      rp: { name: site },
      user: { id: new TextEncoder().encode(id), name, displayName: name },
      // Nothing rests on it: the member's own key signs that the passkey is theirs.
      challenge: crypto.getRandomValues(new Uint8Array(16)),
      pubKeyCredParams: ALGORITHMS.map((alg) => ({ type: "public-key", alg })),
      excludeCredentials: known.map((one) => ({ type: "public-key", id: one })),
      authenticatorSelection: { residentKey: "required", userVerification: "required" },
    },
  });
  const { rawId, response } = /** @type {PublicKeyCredential} */ (made);
  const key = /** @type {AuthenticatorAttestationResponse} */ (response).getPublicKey();
  return { id: rawId, key: key ?? new ArrayBuffer(0) };
}

/**
 * Lets the person pick one of their passkeys, and has it sign.
 * @param {Uint8Array<ArrayBuffer>} challenge
 */
export async function use(challenge) {
  const used = await navigator.credentials.get({
    publicKey: { challenge, userVerification: "required" },
  });
  const { rawId, response } = /** @type {PublicKeyCredential} */ (used);
  return { id: rawId, response: /** @type {AuthenticatorAssertionResponse} */ (response) };
}
