"""One signer of a 2-of-3 wallet, on Electrum's library and without a network.

electrum-signer.py SEED describe ACCOUNT     prints the descriptor and the first address
electrum-signer.py SEED sign ACCOUNT SIGNER PSBT     prints what Electrum saves after signing
"""
import asyncio
import hashlib
import sys
import tempfile

from electrum import constants, keystore, util
from electrum.simple_config import SimpleConfig
from electrum.transaction import tx_from_any
from electrum.wallet import Multisig_Wallet
from electrum.wallet_db import WalletDB


def open_wallet(folder, seed, account, signer):
    db = WalletDB("", manual_upgrades=False)
    db.put("wallet_type", "2of3")
    for number in range(3):
        secret = hashlib.sha256(f"{seed} {number}".encode()).digest()
        keys = keystore.from_bip43_rootseed(secret, f"m/48'/1'/{account}'/2'", xtype="p2wsh").dump()
        db.put(f"x{number + 1}/", keys if number == signer else {**keys, "xprv": None})
    wallet = Multisig_Wallet(db, None, config=SimpleConfig({"electrum_path": folder}))
    wallet.synchronize()
    return wallet


async def run(folder, seed, command, account, signer="0", psbt=None):
    util._asyncio_event_loop = asyncio.get_running_loop()
    wallet = open_wallet(folder, seed, account, int(signer))
    if command == "describe":
        keys = ",".join(f"[{one.get_root_fingerprint()}{one.get_derivation_prefix()[1:]}]{one.xpub}/<0;1>/*"
                        for one in wallet.get_keystores())
        return f"wsh(sortedmulti(2,{keys})) {wallet.get_receiving_addresses()[0]}"
    transaction = tx_from_any(psbt)
    wallet.sign_transaction(transaction, None)
    return transaction.serialize()


constants.set_regtest()
with tempfile.TemporaryDirectory() as data:
    print(asyncio.run(run(data, *sys.argv[1:])))
