using System.Security.Cryptography;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Nodes;
using Aurigraph.Node.Transactions;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Checks what a client has sent over HTTP or gRPC, and returns all bytes of the transaction, including the signature. Each
/// method throws <see cref="RequestRefusedException"/> if a value is not valid.</summary>
internal static class TransactionBytes
{
    /// <summary>Checks a transaction that was sent as bytes.</summary>
    public static byte[] Checked(byte[] transaction, NodeIdentity identity)
    {
        int size = identity.TransactionSize + identity.SignatureSize;
        if (transaction.Length != size && !IsCall(transaction))
            throw Wrong("raw", $"it has {transaction.Length} bytes",
                $"{size} bytes: {identity.TransactionSize} of the transaction, {identity.SignatureSize} of its signature");
        return FaultOf(transaction, identity) is { } fault ? throw Wrong("raw", fault.Error, fault.Expected) : transaction;
    }

    /// <summary>Says what is wrong with a transaction of the right size, and throws nothing. Null if only its signature is left to
    /// check.</summary>
    public static (string Error, string Expected)? FaultOf(ReadOnlySpan<byte> transaction, NodeIdentity identity)
    {
        if (Call.IsMarked(transaction))
            return identity.Calls.FaultOf(transaction);
        var transfer = Transfer.Read(transaction);
        bool deploys = ContractDeployment.IsMarked(transaction);
        if (!deploys && WithoutTransfers(identity) is { } other)
            return other;
        if ((ulong)transfer.From >= (ulong)identity.Accounts || (!deploys && (ulong)transfer.To >= (ulong)identity.Accounts))
            return ("an account is out of range", $"accounts from 0 to {identity.Accounts - 1}");
        if (deploys && ContractDeployment.CodeOf(transaction[..identity.TransactionSize]).IsEmpty)
            return ("the length or the digest of the code is wrong", "a deployment as docs/reference/api.md describes it");
        return !deploys && transfer.Amount < 0 ? ("the amount is negative", "an amount of 0 or more") : null;
    }

    /// <summary>Assembles a transfer.</summary>
    public static byte[] OfTransfer(ulong from, ulong to, ulong amount, ulong? nonce, ReadOnlySpan<byte> signature, NodeIdentity identity)
    {
        if (WithoutTransfers(identity) is var (error, expected))
            throw Wrong(null, error, expected);
        Transfer transfer = new(
            Within("fromAddress", from, identity.Accounts - 1), Within("toAddress", to, identity.Accounts - 1),
            Within("amount", amount, long.MaxValue), NonceOf(nonce, identity));
        byte[] transaction = EndingWith(signature, identity);
        transfer.Write(transaction.AsSpan(0, identity.TransactionSize));
        return transaction;
    }

    /// <summary>Assembles the deployment of a contract.</summary>
    public static byte[] OfDeployment(
        ulong from, ReadOnlySpan<byte> code, ulong? nonce, ReadOnlySpan<byte> signature, NodeIdentity identity, string codeField = "code")
    {
        long deployer = Within("fromAddress", from, identity.Accounts - 1);
        if (code.IsEmpty || code.Length > CodeBytesMax(identity))
            throw Wrong(codeField, $"the code has {code.Length} bytes", $"at least 1 byte and at most {CodeBytesMax(identity)}");
        byte[] transaction = EndingWith(signature, identity);
        if (code.Length > ContractDeployment.Room(identity.TransactionSize))
        {
            byte[] call = ContractDeployment.AsCall(deployer, NonceOf(nonce, identity), code, signature.Length);
            signature.CopyTo(call.AsSpan(^signature.Length));
            return call;
        }
        ContractDeployment.Write(transaction.AsSpan(0, identity.TransactionSize), deployer, NonceOf(nonce, identity), code);
        return transaction;
    }

    /// <summary>The most bytes of code that a deployment can have.</summary>
    public static int CodeBytesMax(NodeIdentity identity) =>
        Math.Max(ContractDeployment.Room(identity.TransactionSize), identity.Calls.CodeBytesMax);

    /// <summary>Whether any bytes begin like a call.</summary>
    public static bool IsCall(ReadOnlySpan<byte> bytes) => bytes.Length >= Transfer.MinSize && Call.IsMarked(bytes);

    /// <summary>Whether the client must choose the nonce. A random one could not be signed, or would make later ones too old.</summary>
    public static bool NeedsNonce(NodeIdentity identity) => identity.SignatureSize > 0 || identity.OrdersNonces;

    /// <summary>Returns the refusal of a request, or of one of its fields.</summary>
    public static RequestRefusedException Wrong(string? field, string error, string expected) =>
        new(new Refusal(StatusCodes.Status400BadRequest, field is null ? error : $"{field}: {error}", expected, field));

    private static (string Error, string Expected)? WithoutTransfers(NodeIdentity identity) => identity.Calls.Application is { } own
        ? ($"this network runs the application {own.Name}, which has no plain transfers", "a call of that application, as raw bytes")
        : null;

    private static long Within(string field, ulong value, long max) =>
        value <= (ulong)max ? (long)value : throw Wrong(field, "it is not a number in this range", $"a whole number from 0 to {max}");

    private static ulong NonceOf(ulong? nonce, NodeIdentity identity) => nonce ?? (NeedsNonce(identity)
        ? throw Wrong("nonce", "it is missing", $"a whole number from 0 to {ulong.MaxValue}")
        : BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))));

    private static byte[] EndingWith(ReadOnlySpan<byte> signature, NodeIdentity identity)
    {
        if (signature.Length != identity.SignatureSize)
            throw Wrong("signature", $"it has {signature.Length} bytes", identity.SignatureSize == 0
                ? "leave the field out: transactions of this network are not signed"
                : $"{identity.SignatureSize} bytes: the {identity.Scheme} signature of the {identity.TransactionSize} bytes before it");
        byte[] transaction = new byte[identity.TransactionSize + identity.SignatureSize];
        signature.CopyTo(transaction.AsSpan(identity.TransactionSize));
        return transaction;
    }
}
