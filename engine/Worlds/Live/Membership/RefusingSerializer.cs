using System.Runtime.Serialization;
using Akka.Actor;
using Akka.Configuration;
using Akka.Serialization;

namespace Aurigraph.Live.Membership;

/// <summary>Stands in for a serializer that members must not use. Akka drops a message that it cannot read.</summary>
internal sealed class RefusingSerializer(ExtendedActorSystem system) : Serializer(system)
{
    /// <summary>Akka calls this constructor if the replaced serializer has settings.</summary>
    public RefusingSerializer(ExtendedActorSystem system, Config _)
        : this(system)
    {
    }

    /// <summary>Above the numbers that Akka reserves. Those of the replaced serializers become unknown.</summary>
    public override int Identifier => 100;

    /// <inheritdoc/>
    public override bool IncludeManifest => false;

    /// <inheritdoc/>
    public override byte[] ToBinary(object obj) => throw new SerializationException($"Members send no {obj.GetType()}.");

    /// <inheritdoc/>
    public override object FromBinary(byte[] bytes, Type type) => throw new SerializationException("Members read no such message.");
}
