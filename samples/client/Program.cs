// Makes 600 payments, and prints what becomes of them. They ask for more than account 1 has, so the last ones are uncovered.
// Arguments: the gRPC addresses of admitting nodes, separated by commas, and the token if they have one.
using Aurigraph.SampleClient;
using Aurigraph.V11;
using Grpc.Core;
using Grpc.Net.Client;

const int TransactionBytes = 250; // `transaction_bytes` of /api/v11/info

string[] addresses = (args.ElementAtOrDefault(0) ?? "http://127.0.0.1:9500").Split(',');
Transactions.TransactionsClient[] nodes = [.. addresses.Select(at => new Transactions.TransactionsClient(GrpcChannel.ForAddress(at)))];
Metadata headers = args is [_, var token] ? [new("authorization", $"Bearer {token}")] : [];

// The clock gives a first nonce above those of earlier runs. The others follow without gaps, so that 64 may be open at a time.
ulong firstNonce = (ulong)DateTime.UtcNow.Ticks;
Payment[] payments = [.. Enumerable.Range(0, 600).Select(i => new Payment(Payer: 1, Payee: 2, Amount: 2_000, firstNonce + (ulong)i))];

IReadOnlyList<Fate> fates = await new PaymentSender(nodes, headers, TransactionBytes, Console.Error.WriteLine).PayAsync(payments);
foreach ((Fate fate, int count) in fates.CountBy(fate => fate))
    Console.WriteLine($"{fate}: {count}");
return fates.Contains(Fate.Unknown) ? 1 : 0;
