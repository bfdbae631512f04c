namespace Aurigraph.Reports.Text;

/// <summary>What all reports call a resource.</summary>
/// <param name="Noun">Its name, such as "NIC".</param>
/// <param name="State">The word after its utilisation, such as "busy".</param>
/// <param name="Side">The direction of a NIC; empty for other resources.</param>
internal sealed record ResourceName(string Noun, string State = "busy", string Side = "")
{
    /// <summary>The label in a table: "NIC, sending".</summary>
    public string Label => Side.Length == 0 ? Noun : $"{Noun}, {Side}";

    /// <summary>Whether its noun is a plural.</summary>
    public bool IsPlural { get; private init; }

    /// <summary>The name for a <see cref="Measurement.Bottleneck.Name"/>.</summary>
    public static ResourceName Of(string resource) => resource switch
    {
        "cpu" => new("cores") { IsPlural = true },
        "apply" => new("apply lane"),
        "egress" => new("NIC", Side: "sending"),
        "ingress" => new("NIC", Side: "receiving"),
        "memory" => new("memory", "full"),
        "window" => new("window of bytes not yet final", "used"),
        Measurement.Bottleneck.StreamWindow => new("window for the committed stream", "used"),
        _ => new(resource.Replace('-', ' ')),
    };

    /// <summary>"the sending side of the NIC of host a".</summary>
    public string At(string place) => $"the {(Side.Length == 0 ? "" : $"{Side} side of the ")}{Noun} of {place}";

    /// <summary>"the NIC of host a is 97 % busy sending". The place may be empty.</summary>
    public string Loaded(string place, string share) =>
        $"the {Noun}{(place.Length > 0 ? $" of {place}" : "")} {(IsPlural ? "are" : "is")} {share} {State} {Side}".TrimEnd();
}
