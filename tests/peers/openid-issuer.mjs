// An issuer and verifier made of the published OpenID4VCI, OpenID4VP, OAuth and SD-JWT packages, served on loopback. Usage: node openid-issuer.mjs
// Commands on stdin are { "do": one of the actions below, … }; the end of stdin ends it. The first line says who it is.
import crypto from 'node:crypto'
import http from 'node:http'
import * as jose from 'jose'
import { Oauth2AuthorizationServer, preAuthorizedCodeGrantIdentifier } from '@openid4vc/oauth2'
import { Openid4vciIssuer } from '@openid4vc/openid4vci'
import { Openid4vpVerifier } from '@openid4vc/openid4vp'
import { digest, generateSalt } from '@sd-jwt/crypto-nodejs'
import { SDJwtVcInstance } from '@sd-jwt/sd-jwt-vc'
import { commands, print } from './lines.mjs'

const { privateKey, publicKey } = crypto.generateKeyPairSync('ed25519')
const jwk = publicKey.export({ format: 'jwk' })
const alphabet = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz'
const base58 = (number, text = '') => number === 0n ? text : base58(number / 58n, alphabet[Number(number % 58n)] + text)
const name = `z${base58(BigInt(`0xed01${Buffer.from(jwk.x, 'base64url').toString('hex')}`))}`
const did = `did:key:${name}`
const didUrl = `${did}#${name}`

const callbacks = {
  hash: (data, algorithm) => crypto.createHash(algorithm.replace('-', '')).update(data).digest(),
  generateRandom: (length) => crypto.randomBytes(length),
  signJwt: async (signer, { header, payload }) => ({ jwt: await new jose.SignJWT(payload).setProtectedHeader(header).sign(privateKey), signerJwk: jwk }),
  verifyJwt: async (signer, { compact }) =>
    jose.compactVerify(compact, await jose.importJWK(signer.publicJwk, 'EdDSA'), { algorithms: ['EdDSA'] }).then(() => ({ verified: true, signerJwk: signer.publicJwk }), () => ({ verified: false }))
}
const [authorization, issuer, verifier] = [new Oauth2AuthorizationServer({ callbacks }), new Openid4vciIssuer({ callbacks }), new Openid4vpVerifier({ callbacks })]
const common = { hasher: digest, hashAlg: 'sha-256', saltGenerator: generateSalt }
const check = (key, data, signature) => crypto.verify(key.kty === 'EC' ? 'sha256' : null, Buffer.from(data),
  { key, format: 'jwk', dsaEncoding: 'ieee-p1363' }, Buffer.from(signature, 'base64url'))

// One offer and one request at a time.
const state = { away: 0 }
const random = () => crypto.randomBytes(16).toString('base64url')

const metadata = (url) => {
  const credentialIssuer = issuer.createCredentialIssuerMetadata({
    credential_issuer: `${url}/coop`, credential_endpoint: `${url}/credential`, nonce_endpoint: `${url}/nonce`,
    credential_configurations_supported: {
      person: {
        format: 'dc+sd-jwt', vct: 'urn:growr:credential:kyc:1', cryptographic_binding_methods_supported: ['jwk'],
        proof_types_supported: { jwt: { proof_signing_alg_values_supported: ['EdDSA'] } }
      }
    }
  })
  const server = authorization.createAuthorizationServerMetadata({ issuer: `${url}/coop`, token_endpoint: `${url}/token`, 'pre-authorized_grant_anonymous_access_supported': true })
  return { originalDraftVersion: 'V1', credentialIssuer, authorizationServers: [server], knownCredentialConfigurations: issuer.getKnownCredentialConfigurationsSupported(credentialIssuer) }
}

const places = {
  'GET /.well-known/openid-credential-issuer/coop': () => state.known.credentialIssuer,
  'GET /.well-known/oauth-authorization-server/coop': () => state.known.authorizationServers[0],
  'GET /offer': () => state.offer.object,
  'POST /token': async ({ request, body }) => {
    const accessTokenRequest = Object.fromEntries(new URLSearchParams(body))
    const parsed = authorization.parseAccessTokenRequest({ request, accessTokenRequest })
    await authorization.verifyPreAuthorizedCodeAccessTokenRequest({
      authorizationServerMetadata: state.known.authorizationServers[0], grant: parsed.grant, accessTokenRequest: parsed.accessTokenRequest, request,
      expectedPreAuthorizedCode: state.offer.code, expectedTxCode: state.offer.txCode
    })
    state.offer.token = random()
    return { access_token: state.offer.token, token_type: 'Bearer' }
  },
  'POST /nonce': () => issuer.createNonceResponse({ cNonce: state.offer.nonce = random() }),
  'POST /credential': async ({ request, body }) => {
    if (state.away-- > 0) return null
    if (request.headers.get('authorization') !== `Bearer ${state.offer.token}`) throw new Error('not this token')
    const credentialRequest = issuer.parseCredentialRequest({ issuerMetadata: state.known, credentialRequest: JSON.parse(body) })
    const { signer } = await issuer.verifyCredentialRequestJwtProof({ issuerMetadata: state.known, jwt: credentialRequest.proofs.jwt[0], expectedNonce: state.offer.nonce })
    const now = Math.floor(Date.now() / 1000)
    const maker = new SDJwtVcInstance({ ...common, signAlg: 'EdDSA', signer: async (data) => crypto.sign(null, Buffer.from(data), privateKey).toString('base64url') })
    const credential = await maker.issue({ iss: did, iat: now, exp: now + 86400, vct: 'urn:growr:credential:kyc:1', cnf: { jwk: signer.publicJwk }, ...state.offer.claims },
      { _sd: Object.keys(state.offer.claims) }, { header: { kid: didUrl } })
    const { credentialResponse } = await issuer.createCredentialResponse({ credentialRequest, credentials: [{ credential }] })
    return credentialResponse
  },
  'GET /request': () => state.asked.object,
  'POST /answer': async ({ body }) => {
    const { authorizationRequestPayload: asked } = state.asked
    const { dcql, expectedNonce } = await verifier.parseOpenid4vpAuthorizationResponse({ authorizationResponse: Object.fromEntries(new URLSearchParams(body)), authorizationRequestPayload: asked })
    const reader = new SDJwtVcInstance({
      ...common, verifier: async (data, signature) => check(state.trusted, data, signature), kbVerifier: async (data, signature, payload) => check(payload.cnf.jwk, data, signature)
    })
    const { payload, kb } = await reader.verify(dcql.presentations.person[0], { keyBindingNonce: expectedNonce, currentDate: state.now })
    state.shown = { claims: payload, audience: kb.payload.aud }
    return { redirect_uri: 'https://shop.example/thanks' }
  }
}

const server = http.createServer(async (incoming, answer) => {
  const chunks = []
  for await (const chunk of incoming) chunks.push(chunk)
  const url = `http://${incoming.headers.host}${incoming.url}`
  const place = places[`${incoming.method} ${incoming.url}`]
  const request = { method: incoming.method, url, headers: new Headers(Object.entries(incoming.headers)) }
  const say = (status, body) => {
    const isText = typeof body === 'string'
    answer.writeHead(status, { 'content-type': isText ? 'application/oauth-authz-req+jwt' : 'application/json' }).end(isText ? body : JSON.stringify(body))
  }
  if (!place) return say(404, {})
  try {
    const body = await place({ request, body: Buffer.concat(chunks).toString() })
    body === null ? say(503, {}) : say(200, body)
  } catch (error) {
    console.error(error)
    say(400, error.errorResponse ?? { error: 'invalid_request' })
  }
})

const actions = {
  // Offers a credential; gives the link and the code for it.
  offer: async ({ claims }) => {
    state.offer = { claims, code: random(), txCode: '4711' }
    const { credentialOffer, credentialOfferObject } = await issuer.createCredentialOffer({
      issuerMetadata: state.known, credentialConfigurationIds: ['person'], credentialOfferUri: `${state.url}/offer`,
      grants: { [preAuthorizedCodeGrantIdentifier]: { 'pre-authorized_code': state.offer.code, tx_code: { input_mode: 'numeric', length: 4 } } }
    })
    state.offer.object = credentialOfferObject
    return { link: credentialOffer, txCode: state.offer.txCode }
  },
  // Answers that many requests for credentials with 503.
  away: async ({ times }) => {
    state.away = times
    return {}
  },
  // Asks for some claims; gives the link. Another issuer comes with its key, and the time of its clock in seconds.
  ask: async ({ claims, trusted = jwk, now }) => {
    Object.assign(state, { trusted, now })
    const { authorizationRequest, authorizationRequestPayload, jar } = await verifier.createOpenId4vpAuthorizationRequest({
      authorizationRequestPayload: {
        response_type: 'vp_token', response_mode: 'direct_post', response_uri: `${state.url}/answer`, client_id: `decentralized_identifier:${did}`, nonce: random(), state: random(),
        client_metadata: { vp_formats_supported: { 'dc+sd-jwt': { 'sd-jwt_alg_values': ['EdDSA'], 'kb-jwt_alg_values': ['EdDSA', 'ES256'] } } },
        dcql_query: { credentials: [{ id: 'person', format: 'dc+sd-jwt', meta: { vct_values: ['urn:growr:credential:kyc:1'] }, claims: claims.map((claim) => ({ path: claim.split('.') })) }] }
      },
      jar: { requestUri: `${state.url}/request`, expiresInSeconds: 300, now: now && new Date(now * 1000), jwtSigner: { method: 'did', alg: 'EdDSA', didUrl } }
    })
    state.asked = { authorizationRequestPayload: jar.authorizationRequestPayload ?? authorizationRequestPayload, object: jar.authorizationRequestJwt }
    return { link: authorizationRequest }
  },
  shown: async () => state.shown ?? {}
}

await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve))
// The packages take places with https alone; who asks on this machine knows that there is none.
state.url = `https://localhost:${server.address().port}`
state.known = metadata(state.url)
print({ did, url: state.url })
for await (const command of commands()) print(await actions[command.do](command).catch((error) => ({ error: `${error.message} ${error.stack}` })))
server.close()
