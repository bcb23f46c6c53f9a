// Blocking TCP connections on 127.0.0.1, for the test server in this folder.
#ifndef NATIVE_CONNECTION_H
#define NATIVE_CONNECTION_H

#include <functional>
#include <optional>
#include <string>

// A TCP stream. An error closes it; then write gives false, and reads nullopt.
class Connection
{
  public:
    explicit Connection(int open = -1) : stream(open)
    {
    }
    Connection(const Connection &) = delete;
    Connection &operator=(const Connection &) = delete;
    ~Connection();

    bool write(const std::string &text);
    std::optional<std::string> read(size_t size);
    std::optional<std::string> read_line();

    // Connects if needed, sends a line, and returns the reply line or nullopt.
    std::optional<std::string> call(int port, const std::string &request);

  private:
    int stream;
    std::string unread;

    void connect(int port);
    bool receive();
    void close();
};

// Answers each connection to the port in a thread of its own.
[[noreturn]] void serve(int port,
                        const std::function<void(Connection &)> &answer);

#endif
