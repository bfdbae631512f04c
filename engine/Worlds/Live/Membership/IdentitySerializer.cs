using System.Runtime.Serialization;
using Akka.Actor;
using Akka.Remote.Serialization;
using Akka.Serialization;

namespace Aurigraph.Live.Membership;

/// <summary>Akka's serializer for miscellaneous messages, which here reads only <see cref="Identify"/> and its answer. The others can
/// stop an actor, or carry an exception of any type.</summary>
internal sealed class IdentitySerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    private readonly MiscMessageSerializer _akka = new(system);

    /// <inheritdoc/>
    public override int Identifier => _akka.Identifier;

    /// <inheritdoc/>
    public override string Manifest(object o) => _akka.Manifest(o);

    /// <inheritdoc/>
    public override byte[] ToBinary(object obj) => _akka.ToBinary(obj);

    /// <inheritdoc/>
    public override object FromBinary(byte[] bytes, string manifest) =>
        manifest == Manifest(new Identify(null)) || manifest == Manifest(new ActorIdentity(null, null))
            ? _akka.FromBinary(bytes, manifest)
            : throw new SerializationException($"Members read no message of the kind {manifest}.");
}
