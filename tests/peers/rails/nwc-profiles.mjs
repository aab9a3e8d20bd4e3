// How real wallets differ from the text of NIP-47, according to their source. A profile can have:
//   encryption     the tag of its info event; '' for none
//   made           changes the parameters of make_invoice
//   kept           changes an entry before the list is filtered
//   listed, found  change an entry in the answers to list_transactions and lookup_invoice
//   paid           gives the answer to pay_invoice
//   notFound       its code for an unknown invoice; `failed` is its code for a failed payment
//   paysByRequest  it pays an invoice again for each new request, and answers a repeated one
//   knowsPayees    a look-up also finds the payee's invoices
import { createHash } from 'node:crypto'
import { Refusal } from './nwc-service.mjs'

export const sha256 = bytes => createHash('sha256').update(bytes).digest('hex')
const uuidOf = one => sha256(one.type + one.payment_hash).replace(/(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5')
const same = one => one
const withoutHash = wish => ({ ...wish, description_hash: undefined })
const isOver = (one, now) => one.state !== 'settled' && one.expires_at < now
const isStuck = one => one.type === 'outgoing' && one.state !== 'settled'

const plain = { made: same, kept: same, listed: same, found: same, notFound: 'NOT_FOUND', failed: 'PAYMENT_FAILED' }

// getAlby/hub d8ef0e70 on LDK. Once an invoice has run out, it calls both failed and pending payments expired.
const alby = {
  made: wish => wish.description ? withoutHash(wish) : wish,
  kept: (one, now) => isOver(one, now) ? { ...one, state: 'expired' } : one,
  found: (one, now) => alby.kept(one, now),
  failed: 'INTERNAL'
}

const tooCostly = one => one.type === 'incoming' ? { ...one, fees_paid: one.fees_paid * 1000 } : one

const profiles = {
  nip47: {},
  alby,
  'alby-cln': {
    ...alby,
    made (wish) {
      const { description = '', description_hash } = wish
      if (description_hash && description_hash !== sha256(description)) throw new Refusal('INTERNAL')
      return wish
    }
  },
  'alby-phoenixd': { ...alby, listed: tooCostly, found: (one, now) => tooCostly(alby.found(one, now)) },
  // PrimalHQ/primal-android-app f5d5ee2f4, with payers and payees who use Primal too. It makes one Spark transfer for
  // each request, which it does not link to the invoice. It checks its budget before it notices a repeat.
  primal: {
    paysByRequest: true,
    made: withoutHash,
    listed: one => ({ ...one, payment_hash: null, invoice: null, preimage: null, description: null }),
    found: one => one.type === 'incoming' && { ...one, state: 'pending', settled_at: null, preimage: null },
    paid: one => ({ preimage: null, fees_paid: one.fees_paid })
  },
  // coinos/coinos-server dea17487, with payers and payees who use Coinos too. It moves the money in its own database,
  // and reports its IDs as hash and preimage. A payment to the outside is listed as settled until it fails.
  coinos: {
    knowsPayees: true,
    made: withoutHash,
    kept: one => one.state === 'settled'
      ? one
      : isStuck(one) && one.state === 'pending' && { ...one, state: 'settled', settled_at: null },
    listed: one => ({
      ...one,
      payment_hash: uuidOf(one),
      ...one.type === 'incoming' ? { preimage: uuidOf(one) } : { preimage: undefined, settled_at: undefined }
    }),
    found: one => isStuck(one)
      ? { ...one, state: undefined }
      : { ...one, type: 'incoming', amount: undefined, preimage: one.preimage && uuidOf(one) },
    paid: one => ({ preimage: uuidOf(one) })
  },
  // lnbits/nwcprovider 14a9627 has no states. A look-up gives all that is no longer pending a time of settlement, even
  // if it has failed, and shows the preimages of the wallet's own invoices.
  lnbits: {
    encryption: '',
    notFound: 'INTERNAL',
    listed: one => ({ ...one, state: undefined, settled_at: one.settled_at ? one.created_at : null }),
    found: (one, now, preimage) => ({
      ...one,
      state: undefined,
      settled_at: one.state !== 'pending' || (!isStuck(one) && isOver(one, now)) ? one.created_at : null,
      preimage: isStuck(one) ? '0'.repeat(64) : preimage
    }),
    paid: one => ({ preimage: one.preimage })
  },
  // The NWC plugin of spesmilo/electrum 0dc08fdf2 has no states, and lists no invoices.
  electrum: {
    encryption: 'nip04',
    made: wish => withoutHash({ description: wish.description_hash, ...wish }),
    kept: one => !isStuck(one) && one,
    listed: one => ({ ...one, state: undefined, invoice: undefined }),
    found: one => ({ ...one, state: undefined }),
    paid: one => ({ preimage: one.preimage })
  }
}

export function profileOf (name) {
  if (name && !profiles[name]) throw new Error(`There is no profile ${name}.`)
  return { ...plain, ...profiles[name] }
}
