// Makes 600 payments, and prints what becomes of them. They ask for more than account 1 has, so the last ones are uncovered.
// Arguments: the gRPC addresses of admitting nodes, separated by commas; and if they have a token, the folder of their
// rollout, or the token itself.
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Aurigraph.SampleClient;
using Aurigraph.V11;
using Grpc.Core;
using Grpc.Net.Client;
using NSec.Cryptography;

const int TransactionBytes = 250; // `transaction_bytes` of /api/v11/info
const long Payer = 1;

string[] addresses = (args.ElementAtOrDefault(0) ?? "http://127.0.0.1:9500").Split(',');
string? token = args.ElementAtOrDefault(1);
using Key? key = Directory.Exists(token) ? KeyOf(Payer, Path.Combine(token, "accounts.secret")) : null;
using SocketsHttpHandler handler = new();
if (Directory.Exists(token))
{
    X509ChainPolicy trust = new() { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
    trust.CustomTrustStore.ImportFromPemFile(Path.Combine(token, "authority.pem"));
    handler.SslOptions.CertificateChainPolicy = trust;
    token = File.ReadAllText(Path.Combine(token, "token")).Trim();
}
Transactions.TransactionsClient[] nodes =
    [.. addresses.Select(at => new Transactions.TransactionsClient(GrpcChannel.ForAddress(at, new() { HttpHandler = handler })))];
Metadata headers = token is null ? [] : [new("authorization", $"Bearer {token}")];

// The clock gives a first nonce above those of earlier runs. The others follow without gaps, so that 64 may be open at a time.
ulong firstNonce = (ulong)DateTime.UtcNow.Ticks;
Payment[] payments = [.. Enumerable.Range(0, 600).Select(i => new Payment(Payer, Payee: 2, Amount: 2_000, firstNonce + (ulong)i))];

PaymentSender sender = new(nodes, headers, TransactionBytes, Console.Error.WriteLine)
{
    Sign = key is null ? null : (_, transfer) => SignatureAlgorithm.Ed25519.Sign(key, transfer),
};
IReadOnlyList<Fate> fates = await sender.PayAsync(payments);
foreach ((Fate fate, int count) in fates.CountBy(fate => fate))
    Console.WriteLine($"{fate}: {count}");
return fates.Contains(Fate.Unknown) ? 1 : 0;

// docs/reference/signatures.md gives this derivation. A client of your own should get only its key, and never the secret.
static Key? KeyOf(long account, string secretFile)
{
    if (!File.Exists(secretFile))
        return null;
    byte[] secret = Convert.FromHexString(File.ReadAllText(secretFile).Trim());
    byte[] seed = HMACSHA256.HashData(secret, Encoding.ASCII.GetBytes($"account key {account % 64}"));
    return Key.Import(SignatureAlgorithm.Ed25519, seed, KeyBlobFormat.RawPrivateKey);
}
