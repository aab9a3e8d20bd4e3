using System.Runtime.Serialization;
using Akka.Actor;
using Akka.Configuration;
using Akka.Event;
using Akka.Serialization;

namespace Growr.Actors.Common;

/// <summary>
/// Takes the place of serializers with which another process could have this one build whatever it names.
/// </summary>
public abstract class Rejected(ExtendedActorSystem system, int identifier, string why)
    : SerializerWithStringManifest(system)
{
    public override int Identifier => identifier;

    public override string Manifest(object o) => "";

    public override byte[] ToBinary(object obj) =>
        throw new SerializationException($"{obj.GetType().FullName} cannot be sent to another member: {why}");

    public override object FromBinary(byte[] bytes, string manifest)
    {
        // Akka tells of it only where warnings are read.
        system.Log.Error("A message from another process was refused: {0}", why);
        throw new SerializationException(why);
    }

    /// <summary>Any type that has a name.</summary>
    public sealed class Json : Rejected
    {
        /// <summary>Akka calls this one, because "json" has settings.</summary>
        public Json(ExtendedActorSystem system, Config settings)
            : base(system, 1, "JSON by type name is off.") => _ = settings;
    }

    /// <summary>Akka's own messages have serializers of their own.</summary>
    public sealed class Protobuf(ExtendedActorSystem system)
        : Rejected(system, 2, "Protocol buffers by type name are off.");

    /// <summary>Actors that another process wants to start here.</summary>
    public sealed class Deployment(ExtendedActorSystem system)
        : Rejected(system, 3, "Actors cannot be started by another process.");
}
