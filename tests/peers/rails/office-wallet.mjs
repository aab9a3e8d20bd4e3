// The office's own Bitcoin wallet, on @scure/btc-signer. One JSON request a line on stdin, one answer a line on stdout.
// A wallet is named by any text, which is its seed. Like a hardware wallet, it finds its keys by their origins.
import { createHash } from 'node:crypto'
import { createInterface } from 'node:readline'
import { HDKey } from '@scure/bip32'
import { p2wpkh, TEST_NETWORK, Transaction } from '@scure/btc-signer'

const regtest = { ...TEST_NETWORK, bech32: 'bcrt' }
const versions = { public: 0x043587cf, private: 0x04358394 }
const rootOf = (seed) => HDKey.fromMasterSeed(createHash('sha256').update(seed).digest(), versions)
const accountOf = (seed, account) => rootOf(seed).derive(`m/84'/1'/${account}'`)

const commands = {
  key ({ seed, account }) {
    const fingerprint = rootOf(seed).fingerprint.toString(16).padStart(8, '0')
    return `[${fingerprint}/84h/1h/${account}h]${accountOf(seed, account).publicExtendedKey}`
  },

  address: ({ seed, account, branch, number }) =>
    p2wpkh(accountOf(seed, account).deriveChild(branch).deriveChild(number).publicKey, regtest).address,

  sign ({ seed, psbt, form }) {
    const root = rootOf(seed)
    const transaction = Transaction.fromPSBT(Buffer.from(psbt, 'base64'), { allowUnknownInputs: true })
    for (let at = 0; at < transaction.inputsLength; at++) {
      for (const [, { fingerprint, path }] of transaction.getInput(at).bip32Derivation ?? []) {
        if (fingerprint !== root.fingerprint) continue
        transaction.signIdx(path.reduce((key, step) => key.deriveChild(step), root).privateKey, at)
      }
    }
    if (form !== 'partial') transaction.finalize()
    return form === 'transaction' ? transaction.hex : Buffer.from(transaction.toPSBT()).toString('base64')
  }
}

for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line)
  try {
    console.log(JSON.stringify({ result: commands[request.command](request) }))
  } catch (fault) {
    console.log(JSON.stringify({ error: fault.message }))
  }
}
