using System.Buffers;
using System.Buffers.Text;
using System.Globalization;
using System.Text.Json;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Nodes;
using static Aurigraph.Live.Endpoints.Transactions.TransactionBytes;

namespace Aurigraph.Live.Endpoints.Transactions;

/// <summary>Converts the body of a request to the bytes of a transaction. The body has the fields of a transfer or of a deployment, or all
/// bytes in the field <c>raw</c>.</summary>
internal static class SubmissionBody
{
    /// <summary>The type of a transaction that names none.</summary>
    public const string TransferType = "TRANSFER";

    /// <summary>The type of any other call. Only replies have it, because a call is submitted as raw bytes.</summary>
    public const string CallType = "CALL";

    /// <summary>The type of a transaction that deploys a contract.</summary>
    public const string DeploymentType = "SMART_CONTRACT";

    private static readonly string[] DeploymentMembers = ["fromAddress", "data", "nonce", "signature", "transactionType"];
    private static readonly string[] TransferMembers = ["fromAddress", "toAddress", "amount", "nonce", "signature", "transactionType"];

    /// <summary>Fields of the v11 interface that are accepted and ignored: there are no fees and no users.</summary>
    private static readonly string[] WithoutEffect = ["userId", "gasLimit", "gasPrice"];

    /// <summary>The most bytes that the field <c>raw</c> can carry in a body of a size. Base64 has four characters for three.</summary>
    public static int RawBytesMax(int bodyBytes) => Math.Max(0, bodyBytes - """{"raw":""}""".Length) / 4 * 3;

    /// <summary>Converts a body.</summary>
    /// <returns>All bytes of the transaction, including the signature.</returns>
    /// <exception cref="RequestRefusedException">The body is not valid.</exception>
    public static byte[] Read(JsonElement body, NodeIdentity identity)
    {
        if (body.ValueKind != JsonValueKind.Object)
            throw Wrong(null, $"the body is {Kind(body)}", "a JSON object");
        return body.TryGetProperty("raw", out JsonElement raw) ? OfRaw(body, raw, identity) : OfMembers(body, identity);
    }

    private static byte[] OfRaw(JsonElement body, JsonElement raw, NodeIdentity identity)
    {
        foreach (JsonProperty member in body.EnumerateObject())
        {
            if (!member.NameEquals("raw"))
                throw Wrong(Named(member), "no other field is allowed beside raw", "only raw, or the fields of a transfer");
        }
        int size = identity.TransactionSize + identity.SignatureSize;
        string expected =
            $"{size} bytes in Base64: {identity.TransactionSize} of the transaction, {identity.SignatureSize} of its signature";
        byte[]? bytes = Base64Of(raw, size) ?? CallOf(raw);
        return Checked(bytes ?? throw Wrong("raw", "it is not Base64 of the expected length", expected), identity);
    }

    private static byte[]? CallOf(JsonElement raw) =>
        raw.ValueKind == JsonValueKind.String && raw.TryGetBytesFromBase64(out byte[]? bytes) && IsCall(bytes) ? bytes : null;

    private static byte[] OfMembers(JsonElement body, NodeIdentity identity)
    {
        bool deploys = IsDeployment(body);
        CheckMembers(body, deploys);
        ulong accountMax = (ulong)(identity.Accounts - 1);
        ulong from = Number(body, "fromAddress", accountMax);
        return deploys
            ? OfDeployment(from, Code(body), Nonce(body, identity), Signature(body, identity), identity, "data")
            : OfTransfer(from, Number(body, "toAddress", accountMax), Number(body, "amount", long.MaxValue), Nonce(body, identity),
                Signature(body, identity), identity);
    }

    private static bool IsDeployment(JsonElement body)
    {
        if (!body.TryGetProperty("transactionType", out JsonElement type))
            return false;
        return type.ValueKind == JsonValueKind.String && (type.ValueEquals(TransferType) || type.ValueEquals(DeploymentType))
            ? type.ValueEquals(DeploymentType)
            : throw Wrong("transactionType", "this type of transaction is not supported",
                $"{TransferType} or {DeploymentType}, or leave the field out");
    }

    private static void CheckMembers(JsonElement body, bool deploys)
    {
        string[] allowed = deploys ? DeploymentMembers : TransferMembers;
        foreach (JsonProperty member in body.EnumerateObject())
        {
            bool isEmptyData = member.NameEquals("data") && member.Value.GetRawText() is "null" or "\"\"";
            if (!isEmptyData && !allowed.Contains(member.Name, StringComparer.Ordinal)
                && !WithoutEffect.Contains(member.Name, StringComparer.Ordinal))
                throw Wrong(Named(member), $"a {(deploys ? "deployment" : "transfer")} has no such field",
                    $"one of: {string.Join(", ", allowed)}; or only raw");
        }
    }

    private static ulong? Nonce(JsonElement body, NodeIdentity identity) =>
        NeedsNonce(identity) || body.TryGetProperty("nonce", out _) ? Number(body, "nonce", ulong.MaxValue) : null;

    private static byte[] Code(JsonElement body) =>
        body.TryGetProperty("data", out JsonElement data) && data.ValueKind == JsonValueKind.String
            && data.TryGetBytesFromBase64(out byte[]? code)
            ? code
            : throw Wrong("data", "it is missing, or is not Base64", "the code of the contract in Base64");

    private static ulong Number(JsonElement body, string field, ulong max)
    {
        string expected = $"a whole number from 0 to {max}, as text or as a number";
        if (!body.TryGetProperty(field, out JsonElement value))
            throw Wrong(field, "it is missing", expected);
        string? digits = value.ValueKind switch
        {
            JsonValueKind.String => value.GetString(),
            JsonValueKind.Number => value.GetRawText(),
            _ => throw Wrong(field, $"it is {Kind(value)}", expected),
        };
        return ulong.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out ulong number) && number <= max
            ? number
            : throw Wrong(field, "it is not a number in this range", expected);
    }

    private static byte[] Signature(JsonElement body, NodeIdentity identity)
    {
        bool isThere = body.TryGetProperty("signature", out JsonElement signature) && signature.ValueKind != JsonValueKind.Null;
        int size = identity.SignatureSize;
        if (size == 0)
            return !isThere ? [] : throw Wrong("signature", "transactions of this network are not signed", "leave the field out");
        string expected =
            $"{size} bytes in Base64 or hexadecimal: the {identity.Scheme} signature of the {identity.TransactionSize} bytes before it";
        if (!isThere)
            throw Wrong("signature", "it is missing", expected);
        return HexOf(signature, size) ?? Base64Of(signature, size)
            ?? throw Wrong("signature", "it is not a signature of the expected length", expected);
    }

    private static byte[]? HexOf(JsonElement value, int size)
    {
        byte[] bytes = new byte[size];
        return value.ValueKind == JsonValueKind.String && value.GetString() is { } text && text.Length == 2 * size
            && Convert.FromHexString(text, bytes, out _, out _) == OperationStatus.Done ? bytes : null;
    }

    private static byte[]? Base64Of(JsonElement value, int size)
    {
        byte[] bytes = new byte[size];
        return value.ValueKind == JsonValueKind.String && value.GetString() is { } text
            && text.Length == Base64.GetMaxEncodedToUtf8Length(size)
            && Convert.TryFromBase64String(text, bytes, out int written) && written == size ? bytes : null;
    }

    private static string Named(JsonProperty member) => member.Name.Length <= 64 ? member.Name : member.Name[..64];

    private static string Kind(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => "an object",
        JsonValueKind.Array => "a list",
        JsonValueKind.String => "text",
        JsonValueKind.Number => "a number",
        JsonValueKind.Null => "null",
        _ => "true or false",
    };
}
