// A gNMI server for tests: a wrapper around the official bindings and ygot, not a device.
// ygot resolves paths, decodes and encodes values, applies a Set and validates the result.
// This file adds the login check and the commit-confirmed timer. It prints its port and
// exits when stdin closes. scripts/peers/install-gnmi generates package model and builds it.
package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"slices"
	"sync"
	"time"

	"gnmi-peer/model"

	pb "github.com/openconfig/gnmi/proto/gnmi"
	ext "github.com/openconfig/gnmi/proto/gnmi_ext"
	"github.com/openconfig/ygot/ygot"
	"github.com/openconfig/ygot/ytypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

var (
	certFile   = flag.String("cert", "", "server certificate, PEM")
	keyFile    = flag.String("key", "", "server key, PEM")
	configFile = flag.String("config", "", "initial configuration, RFC 7951")
	refuseRoot = flag.Bool("refuse-root", false, "refuse a Get of the root")
)

type pendingCommit struct {
	id     string
	before *model.Device
	timer  *time.Timer
}

type server struct {
	pb.UnimplementedGNMIServer
	mutex   sync.Mutex
	running *model.Device // replaced, never modified
	changed chan struct{} // closed when running is replaced
	pending *pendingCommit
}

func (s *server) snapshot() (*model.Device, chan struct{}) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return s.running, s.changed
}

func (s *server) install(next *model.Device) {
	close(s.changed)
	s.running, s.changed = next, make(chan struct{})
}

func (s *server) Capabilities(context.Context, *pb.CapabilityRequest) (*pb.CapabilityResponse, error) {
	return &pb.CapabilityResponse{
		SupportedModels:    model.ΓModelData,
		SupportedEncodings: []pb.Encoding{pb.Encoding_JSON, pb.Encoding_JSON_IETF, pb.Encoding_PROTO},
		GNMIVersion:        "0.10.0",
	}, nil
}

func (s *server) Get(_ context.Context, request *pb.GetRequest) (*pb.GetResponse, error) {
	running, _ := s.snapshot()
	response := &pb.GetResponse{}
	for _, path := range request.Path {
		full := &pb.Path{Elem: slices.Concat(request.GetPrefix().GetElem(), path.Elem)}
		if len(full.Elem) == 0 && *refuseRoot {
			return nil, status.Error(codes.InvalidArgument, "the root cannot be read")
		}
		nodes, err := ytypes.GetNode(model.SchemaTree["Device"], running, full)
		if err != nil {
			return nil, err
		}
		for _, node := range nodes {
			notifications, err := encode(node, request.Encoding)
			if err != nil {
				return nil, err
			}
			response.Notification = append(response.Notification, notifications...)
		}
	}
	return response, nil
}

func encode(node *ytypes.TreeNode, encoding pb.Encoding) ([]*pb.Notification, error) {
	if parent, ok := node.Data.(ygot.GoStruct); ok && encoding == pb.Encoding_PROTO {
		return leafNotifications(parent, node.Path.GetElem())
	}
	value, err := ygot.EncodeTypedValue(node.Data, encoding, &ygot.RFC7951JSONConfig{AppendModuleName: true})
	if err != nil {
		return nil, err
	}
	if value == nil {
		return nil, status.Error(codes.NotFound, "no data at this path")
	}
	return []*pb.Notification{{Timestamp: time.Now().UnixNano(), Update: []*pb.Update{{Path: node.Path, Val: value}}}}, nil
}

func leafNotifications(parent ygot.GoStruct, prefix []*pb.PathElem) ([]*pb.Notification, error) {
	config := ygot.GNMINotificationsConfig{UsePathElem: true, PathElemPrefix: prefix}
	return ygot.TogNMINotifications(parent, time.Now().UnixNano(), config)
}

func (s *server) Set(_ context.Context, request *pb.SetRequest) (*pb.SetResponse, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	var commit *ext.Commit
	for _, extension := range request.Extension {
		commit = extension.GetCommit()
	}
	if commit != nil && commit.GetCommit() == nil {
		return &pb.SetResponse{}, s.endCommit(commit)
	}
	if s.pending != nil {
		return nil, status.Error(codes.FailedPrecondition, "a commit is pending")
	}
	next, err := edited(s.running, request)
	if err != nil {
		return nil, status.Error(codes.InvalidArgument, err.Error())
	}
	if commit != nil {
		s.startTimer(commit)
	}
	s.install(next)
	return setResponse(request), nil
}

func edited(running *model.Device, request *pb.SetRequest) (*model.Device, error) {
	next, err := ygot.DeepCopy(running)
	if err != nil {
		return nil, err
	}
	schema := &ytypes.Schema{Root: next, SchemaTree: model.SchemaTree, Unmarshal: model.Unmarshal}
	if err := ytypes.UnmarshalSetRequest(schema, request); err != nil {
		return nil, err
	}
	return next.(*model.Device), schema.Validate()
}

func setResponse(request *pb.SetRequest) *pb.SetResponse {
	response := &pb.SetResponse{Prefix: request.Prefix, Timestamp: time.Now().UnixNano()}
	for _, path := range request.Delete {
		response.Response = append(response.Response, &pb.UpdateResult{Path: path, Op: pb.UpdateResult_DELETE})
	}
	for _, each := range request.Replace {
		response.Response = append(response.Response, &pb.UpdateResult{Path: each.Path, Op: pb.UpdateResult_REPLACE})
	}
	for _, each := range request.Update {
		response.Response = append(response.Response, &pb.UpdateResult{Path: each.Path, Op: pb.UpdateResult_UPDATE})
	}
	return response
}

func (s *server) startTimer(commit *ext.Commit) {
	pending := &pendingCommit{id: commit.Id, before: s.running}
	pending.timer = time.AfterFunc(commit.GetCommit().RollbackDuration.AsDuration(), func() {
		s.mutex.Lock()
		defer s.mutex.Unlock()
		if s.pending == pending {
			s.pending = nil
			s.install(pending.before)
		}
	})
	s.pending = pending
}

func (s *server) endCommit(commit *ext.Commit) error {
	switch {
	case s.pending == nil:
		return status.Error(codes.FailedPrecondition, "no commit is pending")
	case s.pending.id != commit.Id:
		return status.Error(codes.InvalidArgument, "the pending commit has another id")
	case commit.GetCancel() != nil:
		s.install(s.pending.before)
	case commit.GetConfirm() == nil:
		return status.Error(codes.Unimplemented, "unsupported commit action")
	}
	s.pending.timer.Stop()
	s.pending = nil
	return nil
}

// Subscribe serves the whole tree, leaf by leaf, whatever paths the request names.
func (s *server) Subscribe(stream pb.GNMI_SubscribeServer) error {
	request, err := stream.Recv()
	if err != nil {
		return err
	}
	send := func(notifications []*pb.Notification, err error) error {
		for i := 0; err == nil && i < len(notifications); i++ {
			err = stream.Send(&pb.SubscribeResponse{Response: &pb.SubscribeResponse_Update{Update: notifications[i]}})
		}
		return err
	}
	running, changed := s.snapshot()
	if !request.GetSubscribe().GetUpdatesOnly() {
		if err := send(leafNotifications(running, nil)); err != nil {
			return err
		}
	}
	err = stream.Send(&pb.SubscribeResponse{Response: &pb.SubscribeResponse_SyncResponse{SyncResponse: true}})
	for err == nil && request.GetSubscribe().GetMode() == pb.SubscriptionList_STREAM {
		select {
		case <-stream.Context().Done():
			return nil
		case <-changed:
			before := running
			running, changed = s.snapshot()
			err = send(ygot.DiffWithAtomic(before, running))
		}
	}
	return err
}

func checkLogin(ctx context.Context) error {
	for key, variable := range map[string]string{"username": "PEER_USERNAME", "password": "PEER_PASSWORD"} {
		if !slices.Contains(metadata.ValueFromIncomingContext(ctx, key), os.Getenv(variable)) {
			return status.Error(codes.Unauthenticated, "wrong user name or password")
		}
	}
	return nil
}

func unaryLogin(ctx context.Context, request any, _ *grpc.UnaryServerInfo, next grpc.UnaryHandler) (any, error) {
	if err := checkLogin(ctx); err != nil {
		return nil, err
	}
	return next(ctx, request)
}

func streamLogin(service any, stream grpc.ServerStream, _ *grpc.StreamServerInfo, next grpc.StreamHandler) error {
	if err := checkLogin(stream.Context()); err != nil {
		return err
	}
	return next(service, stream)
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	flag.Parse()
	running := &model.Device{}
	if err := model.Unmarshal(must(os.ReadFile(*configFile)), running); err != nil {
		log.Fatal(err)
	}
	tls := must(credentials.NewServerTLSFromFile(*certFile, *keyFile))
	rpc := grpc.NewServer(grpc.Creds(tls), grpc.UnaryInterceptor(unaryLogin), grpc.StreamInterceptor(streamLogin))
	pb.RegisterGNMIServer(rpc, &server{running: running, changed: make(chan struct{})})
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	fmt.Println(listener.Addr().(*net.TCPAddr).Port)
	go func() {
		io.Copy(io.Discard, os.Stdin)
		os.Exit(0)
	}()
	log.Fatal(rpc.Serve(listener))
}
